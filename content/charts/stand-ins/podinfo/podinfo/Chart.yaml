apiVersion: v2
name: <CHARTNAME>
version: <VERSION>
appVersion: "<VERSION>"
annotations:
  orrery.dev/stand-in-for: <ADDRESS>
description: Orrery's stand-in for the chart of podinfo, a small demo web application
