apiVersion: v2
name: <CHARTNAME>
version: <VERSION>
appVersion: "<APPVERSION>"
annotations:
  orrery.dev/stand-in-for: <ADDRESS>
