apiVersion: v2
name: storefront
description: The web front end of the shop.
version: 1.0.0
