### Saved runs, and downloads that failed.

web-clusters = All clusters
web-my-cluster = My cluster
web-clusters-saved = Saved in this browser
web-clusters-unchanged = No changes to save yet
web-clusters-save = Save as file
web-clusters-intro = These clusters are saved in this browser. Select a name to change it, and download the ones that matter to you. A download is your own backup, with your drafts and notes. To give a cluster to someone else, use Share.
web-clusters-empty = There are no saved clusters yet. A cluster is saved in this browser as soon as you change it.
web-clusters-unavailable = This browser's storage is full or disabled. Download your clusters before you close the tab.
web-clusters-name = Cluster name
web-clusters-untitled = Untitled cluster
web-clusters-open-now = Open in this tab
web-clusters-saving = Saving…
web-clusters-unsaved = Not saved
web-clusters-downloaded = Only downloaded
web-clusters-earlier = Saved by an earlier version
web-clusters-open = Open
web-clusters-download = Download
web-clusters-delete = Delete
web-clusters-confirm = Delete permanently
web-clusters-cancel = Cancel

web-notice-save-failed = Your cluster can't be saved, because this browser's storage is full or disabled.
web-notice-save-failed-earlier = A cluster that you left can't be saved in this browser.
web-notice-save-failed-several = { $count } of your clusters can't be saved in this browser. Save each as a file.
web-notice-save-stalled = This browser's storage is slow to respond. Orrery keeps trying to save your cluster. To be safe, save it as a file.
web-notice-too-long = This run is now too long for a link, which holds up to 24 hours of cluster time and 200,000 characters. Save it as a file to share it.
web-notice-output-full = The terminal has more output than a run can keep. From now on, new output replaces the oldest. Download it first?
web-notice-output-earlier = An earlier run had more terminal output than it could keep. Download it?
web-notice-resumed-earlier = Restored at { $at } with all your commands. The clock had run on to about { $reached }, which is too long to replay.
web-notice-resumed-different = The commands were replayed up to { $at }. Another version of Orrery saved them. { $differences }
web-notice-offline-ready = Orrery now works offline in this browser.
web-notice-download-failed = Part of Orrery couldn't be downloaded. Check your connection and try again.
web-notice-download-retrying = Part of the simulator couldn't be downloaded, so the cluster is waiting. Orrery keeps trying. Check your connection, or reload the page.
web-notice-download-done = The download has finished, and the cluster is running again.

web-outdated-title = Orrery needs a reload
web-outdated-explanation = This site no longer has a file that this tab needs, usually because Orrery was updated.
web-outdated-keeps = Reloading keeps your cluster.
web-outdated-may-lose = This browser can't save your work, so reloading may lose it.
web-outdated-repeat = You may have to repeat your last command.
web-outdated-reload = Reload now
web-outdated-later = Later

web-remote = Open from address
web-open = Open
web-open-intro = Open manifests, a Helm chart, a saved cluster, a lesson, slides or a scene. You can also drop them on the page. Nothing is uploaded.
web-open-file = Choose a file
web-open-folder = Choose a folder
web-remote-address = Address of the file
web-remote-intro = Enter the HTTPS address of a GitHub repository or folder, an archive, a Markdown file, a lesson, a scenario, a course or a Kubernetes manifest.
web-remote-consent = This file is on { $host }. That host, and any that it redirects to, will see your IP address. Orrery sends no cookies or credentials, and runs the file only in the simulator.
web-remote-consent-title = Allow downloads from { $host }?
web-remote-loading = Downloading…
web-remote-open = Open address
web-remote-allow = Download from { $host }
web-remote-badge = Copy badge
web-remote-waiting =
    { $state ->
        [unanswered] { $host } is unreachable, or is limiting requests from your network.
        [slow] The download from { $host } has stalled.
        [status] { $host } is temporarily unavailable.
       *[other] { $host } is limiting requests from your network.
    } Trying again in { $seconds } s…
web-remote-retry-in =
    { $minutes ->
        [one] Try again in 1 minute.
       *[other] Try again in { $minutes } minutes.
    }
web-remote-retry-later = Try again later.
web-remote-error = { $state ->
    [limited] GitHub allows 60 API requests an hour per IP address, and your network has used them up. { $retry }
    [throttled] { $host } is limiting requests from your network. { $retry }
    [unanswered] Either { $host } is unreachable, or it's limiting requests from your network. The browser doesn't say which. Check your connection, or try again later.
    [address] The address must start with https:// and can't contain a user name or password.
    [off] This site doesn't open files from { $host }. Download the file yourself and drop it on the page.
    [status] { $host } answered with status { $status }. Check the address, and that the file is public.
    [large] The file is larger than the limit of 3 MB.
    [slow] { $host } sent nothing for 20 seconds. Try again later.
    [raw] This address doesn't name one raw file. Open the file on GitHub, choose Raw, and use that address.
    [html] This address is a web page, not a YAML file. Use the address of the raw file.
    [cors] The browser couldn't read the file. Either { $host } is unreachable, or it doesn't allow other sites to read it (CORS), for which it must send the header "Access-Control-Allow-Origin: *". You can download the file yourself and drop it on the page.
   *[other] { web-notice-download-failed }
}
