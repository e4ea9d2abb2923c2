### Saved runs, and downloads that failed.

web-clusters = My clusters
web-clusters-intro = These clusters are saved in this browser. Select a name to change it, and download the ones that matter to you.
web-clusters-empty = There are no saved clusters yet. A cluster is saved in this browser as soon as you change it.
web-clusters-unavailable = This browser's storage is full or disabled. Download your clusters before you close the tab.
web-clusters-name = Cluster name
web-clusters-untitled = Untitled cluster
web-clusters-open-now = Open in this tab
web-clusters-earlier = Saved by an earlier version
web-clusters-open = Open
web-clusters-download = Download
web-clusters-delete = Delete
web-clusters-confirm = Delete permanently
web-clusters-cancel = Cancel

web-notice-save-failed = Your cluster can't be saved, because this browser's storage is full or disabled. Save it as a file before you close the tab.
web-notice-too-long = This run is now too long for a link, which holds up to 24 hours of cluster time and 200,000 characters. Save it as a file to share it.
web-notice-resumed-earlier = Restored at { $at } with all your commands. The clock had run on to about { $reached }, which is too long to replay.
web-notice-resumed-different = Your commands were replayed up to { $at }. Another version of Orrery saved them, so the state differs.
web-notice-download-failed = Part of Orrery couldn't be downloaded. Check your connection and try again.
web-notice-download-retrying = Part of the simulator couldn't be downloaded, so the cluster is waiting. Orrery keeps trying. Check your connection, or reload the page.
web-notice-download-done = The download has finished, and the cluster is running again.
