web-timeline-label = Timeline
web-timeline-paused = Paused
web-timeline-rate = { $rate }× now
web-timeline-live = Live
web-timeline-speed = Speed
web-timeline-speed-menu = Speed { $speed }
web-timeline-pause = Pause
web-timeline-resume = Resume
web-time = Time
web-timeline-range-hint = Drag here to select a time range
web-timeline-range-pods = Show Pod timeline
web-timeline-range-zoom = Zoom to range
web-timeline-range-reset = Show whole run

web-time-moment-ago = A moment ago.
web-time-seconds-ago = { $count ->
    [one] 1 second
   *[other] { $count } seconds
} ago.
web-time-minutes-ago = { $count } minutes ago.
web-time-hours-ago = { $count } hours ago.
web-history-tab = History
web-history-empty = Your commands and faults will be listed here.
web-history-note = Click an action to see the cluster as it was then.
web-history-go = View this moment
web-history-actions = Actions
web-history-branch-list = Branches
web-history-label = Viewing the past
web-history-time-left = { $seconds } s left
web-history-progress = Progress
web-history-read-only = Any change you make here starts a new branch.
web-history-stop-comparing = Stop comparing
web-history-now = Back to now
web-history-undo = Undo { $action }
web-history-redo = Redo { $action }
web-history-branch-start = from { $time }
web-history-branch-name = Name of branch { $number }
web-history-branch-current = current
web-history-compare = Compare
web-view = View
web-history-delete = Delete
web-history-delete-confirm = Delete the branch "{ $name }"? Its own actions and bookmarks can't be restored.
web-history-too-many = This run has more than { $max } branches, which slows down saving. Delete the oldest one, "{ $name }"?
web-history-switch = Switch
web-history-branches = { $count } branches

web-compare-title = Two branches
web-compare-sentence = Two branches at the same time. Drag the timeline to see how they diverge.
web-compare-shown = Displayed branch
web-compare-other = Other branch
web-compare-since = Since { $time }
web-compare-failed = Failed requests
web-compare-total = of { $total }
web-compare-first = First difference:
web-compare-added = Only on the right
web-compare-removed = Only on the left
web-compare-changed = Changed
web-compare-same = The branches don't differ at this time.

web-follow-refusal = Show the rejection
web-follow-decision = Show the decision
web-follow-path = Show the path
web-follow-hint = Pause the clock and step through each hop
web-follow = Follow
web-follow-last = Follow the last change
web-next = Next
web-follow-resume = Resume
web-follow-hop = Hop { $number } of { $count }
web-bookmark-position = Bookmark { $number } of { $count }
web-bookmark-count = { $count ->
    [one] 1 bookmark
   *[other] { $count } bookmarks
}
web-back = Back
web-follow-end = End
web-follow-now = Now
web-follow-return = Return to bookmark
web-follow-spotlight = Spotlight
web-follow-exit = Exit

web-bookmark-name = Name of the bookmark at { $time }
web-bookmark-show = Show
web-bookmark-remove = Remove
web-bookmark-menu = Bookmarks
web-bookmark-empty = Bookmark the times that you want to present. Page Down goes to the next bookmark, and Escape returns to the current one.
web-bookmark-add = Add bookmark
web-bookmark-add-all = Bookmark every action
web-bookmark-copied = The presentation link was copied.
web-bookmark-copy-failed = The browser didn't allow copying the link.
web-bookmark-left-out = { $count ->
        [one] The link leaves out 1 bookmark, which is on another branch.
       *[other] The link leaves out { $count } bookmarks, which are on other branches.
    }
web-bookmark-record = Save as a scene
web-bookmark-copy = Copy presentation link
