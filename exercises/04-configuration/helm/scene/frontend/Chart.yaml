apiVersion: v2
name: frontend
version: 1.0.0
appVersion: "1.27"
description: A web frontend with a configurable cache lifetime
