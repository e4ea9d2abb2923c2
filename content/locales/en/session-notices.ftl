### Notices and errors about opening links, files and lessons, and about recording lessons.

open-unknown-diagram = There is no diagram named "{ $name }". Showing the cluster instead.
open-link-error = Can't open this link: { $error }.
open-sample-removed = The sample application was removed to make room for yours.
open-file-error = Can't open this file: { $error }.
open-stage-error = Can't play this step: { $error }.
open-line-before-session = This line didn't run, because it may have been meant for the session that was still open. Enter it again.
open-file-incomplete = Can't open this file because it's incomplete. Save the run again.
open-file-binary = Can't open this file because it contains binary data, not text.
open-file-truncated = Can't open this file because it's truncated: it ends in the middle of a character.
open-file-too-large = This file is too large to open. The limit for YAML and JSON is 3 MiB.
open-file-empty = { $name } is empty. Save the file in your editor, then open it again.
open-local-course = This file is a course, which finds its lessons by their addresses. Publish it, then choose Open from address.
open-import-error = Can't import these objects: { $error }.
open-manifests-error = Can't apply the scenario's manifests: { $error }
open-lms-work-mismatch = The work saved on your learning platform is damaged or belongs to another version of this lesson, so the lesson starts from the beginning. Your score is kept.
open-link-without-scene = This link contains no scene. To open its cluster, remove scene/ from the address.
open-scene-without-task = This scene has no task.
story-replay-question = The diagram replays my attempt at “{ $title }”. What would you have done?
open-story-limit = This scene's goals exceed a scene's limits. Run orrery lesson check on its file to see which.
open-scene-without-link = This scene was too long for its address to contain it. Open its file again.
open-unknown-scene = The lecture has no such scene. Use an address from #scene/1 to #scene/{ $count }.
open-lecture-download = The lecture couldn't be downloaded. Check your connection and try again.
open-unknown-lesson = There is no lesson named "{ $name }".
open-remote-unknown = Can't open this file because it isn't a scenario, lesson, course, saved run or Kubernetes manifest.
problems-none = No problems found.
problems-not-replayed = A replay doesn't have the list of that time. Run problems again for the current one.
problems-unsettled = These objects haven't reached their desired state:
problems-failing-calls = These calls fail. A single request may be a test, so it doesn't count as a problem:
problems-assumptions = Orrery guessed or ignored these things, so a real cluster may behave differently:
problems-more = { $more ->
    [one] 1 more problem isn't listed.
   *[other] { $more } more problems aren't listed.
    }
problems-more-items = and { $more } more
problems-withheld = { $count ->
    [one] 1 problem is hidden, because a later step asks you to find it.
   *[other] { $count } problems are hidden, because later steps ask you to find them.
    }
problems-off-while-locked = This command is off in an exam, and in an assignment whose solution is locked.
problems-off-in-step = This command is off here, so that you can find the cause yourself.
download-opening = Opening { $url }…
download-pending = Downloading this file…
download-canceled = The link wasn't opened, because you opened something else.
download-failed = Can't download { $url }. { $reason }
download-link-failed = This link needs the files that its author used. { $reason } The author can send you the run as a file instead, which includes them.
download-retry-in =
    { $minutes ->
        [one] Try again in 1 minute.
       *[other] Try again in { $minutes } minutes.
    }
download-retry-later = Try again later.
download-reason = { $state ->
    [declined] You didn't allow the download.
    [address] The address must start with https:// and can't contain a user name or password.
    [off] This site doesn't open files from { $host }. Download the files yourself and drop them on the page.
    [status] The server answered with status { $status }. Check the address, and that it's public.
    [large] It's larger than the limit of 3 MB for a file, or 32 MiB for an archive.
    [slow] { $host } sent nothing for 20 seconds. Try again later.
    [cors] Either { $host } is unreachable, or it doesn't allow other sites to read it (CORS), for which it must send the header "Access-Control-Allow-Origin: *". You can download the files yourself and drop them on the page.
    [raw] GitHub doesn't allow other sites to read its release assets (CORS). Download the file yourself and drop it on the page.
    [repository] It isn't a GitHub repository, a zip or tar.gz archive, or an orrery-files.json listing.
    [limited] GitHub allows 60 API requests an hour per IP address, and your network has used them up. { $retry } You can also download the repository as a ZIP file and drop it on the page. For a large class, publish the course with "orrery course build".
    [throttled] { $host } is limiting requests from your network. { $retry }
    [unanswered] Either { $host } is unreachable, or it's limiting requests from your network. The browser doesn't say which. Check your connection, or try again later.
    [truncated] It has too many files to list. Use the address of one of its folders.
    [path] It contains a path that leaves its folder.
    [changed] Its contents have changed.
   *[other] Check your connection and try again.
}
folder-cluster-in-use = This folder's orrery.yaml describes a cluster, but the current one is in use. To use it, open the folder in a new cluster.
open-long-run = Replaying { $hours } hours of cluster time. This can take a few minutes, and your commands wait until it's done.
open-steps-completed =
    { $count ->
        [one] The first step has been completed for you.
       *[other] The first { $count } steps have been completed for you.
    }
open-imported =
    { $count ->
        [one] Imported 1 object from your cluster.
       *[other] Imported { $count } objects from your cluster.
    } Secret values are blanked out, as is anything that looks like a credential. Some credentials may be missed, so check before you share.
open-imported-with-skips = { open-imported } Skipped: { $skipped }.
recovery-nothing-to-restore = The simulator crashed during startup, so there is nothing to restore.
recovery-after-command = The simulator crashed at "{ $command }". Everything before that was restored, and the clock is paused.
recovery-after-internal-error = The simulator crashed with an internal error. The cluster was restored to just before the crash, and the clock is paused.
lesson-editor-rejected = Your change wasn't applied: { $reason }
lesson-editor-different-lesson = This file describes a different lesson or cluster than the running one. Apply it to start it.

lesson-rebuilt = An earlier change made this step unsolvable, so the cluster was rebuilt from the lesson's solutions.
lesson-skipped-rebuilt = Skipped step { $number }. The cluster was rebuilt from the lesson's solutions, which replace all your work so far.
solution-finish-edit = Then apply the file in the editor, or save and quit in Vim.
solution-needs-kubectl-edit = The object isn't open in the editor, or its YAML is invalid. Run the solution's kubectl edit command first.
solution-file-differs = { $path } differs from what the solution showed, so it wasn't changed. Check the updated solution, and make its changes in order.
lesson-skipped-solved = Skipped step { $number }. The lesson's solution was applied to the cluster.
lesson-skipped-replaced = Skipped step { $number }. The lesson's solution replaces your work in that step, so your objects may have changed or be gone.
notice-no-previous-decision = This run's history has no earlier decision of this component.
notice-no-next-decision = The component makes no further decision in the next two minutes.
notice-decision-out-of-reach = That decision is no longer in the run's history.
