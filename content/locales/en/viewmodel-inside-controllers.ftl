# The diagrams of the controller manager and the cloud controller manager.
