apiVersion: v2
name: bells
description: Bells that ring once a day.
version: 1.0.0
