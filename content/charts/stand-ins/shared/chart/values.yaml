# This is Orrery's stand-in for <ADDRESS>.
# The real chart has more values. If you set one of those, Helm warns that it's ignored.

# Objects are named RELEASE-<CHARTNAME>. These replace the second part, or the whole name.
nameOverride: ""
fullnameOverride: ""
