## The Tutorial panel

web-tutorial-as-manifests = Open as manifests
web-tutorial-open = Read as a tutorial
web-tutorial-contents = Course contents
web-tutorial-chapters = Chapters
web-tutorial-files = Files
web-tutorial-position = Chapter { $number } of { $count }
web-tutorial-other-page = Linked page
web-tutorial-chapter-finished = Finished
web-tutorial-next = Next: { $title }
web-tutorial-finish = Finish chapter
web-tutorial-finished = You've finished { $done } of { $count } chapters.
web-tutorial-third-party = This course isn't part of Orrery. Your edits stay in this browser.
web-tutorial-copy-link = Copy class link
web-tutorial-link-limit = GitHub lets at most 60 students an hour open this link from one network. For more, publish a site with "orrery course build".
web-tutorial-retry = Try again
web-tutorial-found-file = Uses { $path } for { $name }.
web-tutorial-uses-file = Uses { $name } from the text. "Open in editor" lets you change it.
web-tutorial-expected = Expected output
web-tutorial-fill-in = Fill in
web-tutorial-fill-in-hint = Put this at the prompt, where you can replace the placeholder
web-tutorial-inline-hint = Put this command at the prompt
web-tutorial-image = [Image: { $name }]
web-tutorial-images-question = This chapter has images on { $hosts }. If you show the course's images, each host that it uses will see your IP address, and may get its own cookies.
web-tutorial-images-allow = Show the course's images

## The course check

web-tutorial-check = Check course
web-tutorial-check-hint = Run every chapter's commands on a separate cluster, and list those that fail or can't be played
web-tutorial-check-title = Course check
web-tutorial-check-close = Back to the chapter
web-tutorial-check-downloading = Downloading the course's files…
web-tutorial-check-progress = Played { $done } of { $count } chapters…
web-tutorial-check-done = The check played the chapters in order on a separate cluster, without downloads. It doesn't compare output with the text.
web-tutorial-check-starter-hint = An orrery.yaml in the course's folder can choose the platform and the chapters, and describe the course's own images.
web-tutorial-check-starter = Open a starter orrery.yaml
web-tutorial-check-incomplete = The check didn't pass, because parts of the course couldn't be read or played.
web-tutorial-check-partial = Incomplete
web-tutorial-check-nothing = Nothing to run
web-tutorial-check-line = Line { $line }
web-tutorial-check-note = Note
web-tutorial-check-notes = { $count ->
    [one] 1 note
   *[other] { $count } notes
}
web-tutorial-check-entry = { $kind ->
    [failed] Failed
    [stuckPod] Stuck
   *[notPlayed] Not played
}
web-tutorial-check-count = { $kind ->
    [ran] { $count } ran
    [failed] { $count } failed
    [stuckPod] { $count } stuck
   *[notPlayed] { $count } not played
}

## Scenes beside the text, and presenting it

web-notes-present = Present these notes
web-notes-edit-copy = Edit a copy
web-notes-edit-file = Edit { $path }
web-notes-previous = Previous: { $title }
web-notes-live-scene = Live scene
web-notes-scene-menu = Scene
web-notes-scene = Scene: { $title }
web-notes-show-scene = Show a scene
web-notes-own-cluster = Your own cluster
web-notes-scene-failed = The scene stopped or couldn't be loaded. Your own cluster isn't affected.
web-notes-image-live = Shown live; { $name } is missing
web-notes-image-missing = { $name } is missing
web-notes-topic = { $name ->
    [cluster] Cluster
    [api-server] API server
    [controller-manager] Controller manager
    [scheduler] Scheduler
    [cloud-controller-manager] Cloud controller manager
    [etcd] etcd
    [kubelet] kubelet
    [kube-proxy] kube-proxy
    [labels] Labels and selectors
    [pod] Pod
    [deployment] Deployment
    [daemonset] DaemonSet
    [statefulset] StatefulSet
    [job] Job and CronJob
    [service] Service
    [ingress] Ingress
    [configmap] ConfigMap
    [secret] Secret
    [storage] Volumes and claims
   *[namespace] Namespace
    [containers] Containers and images
    [manifests] Manifests
    [probes] Probes
    [resources] Requests and limits
    [service-types] Service types
    [autoscaling] Autoscaling
    [network-policy] NetworkPolicy
    [rbac] RBAC
}
