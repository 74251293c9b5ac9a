apiVersion: v2
name: tea-shop
description: The Tea Shop, with a bug for the manual's tutorial on charts.
version: 0.1.0
