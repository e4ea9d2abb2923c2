### Timeline labels, branch names and notices about moving through time.

branch-name-original = Original run
branch-name-with-answer = With the answer
branch-name-without-answer = Without the answer
branch-name-undone = without { $action }
branch-object-exists = exists
milestone-lesson-step = Step { $number }
notice-undone = Undone: { $action }. To redo it, use the Redo arrow or Ctrl+Shift+Z.
notice-out-of-reach = This cluster is too large to rewind that far, so this is the earliest time in reach.
notice-action-out-of-reach = This cluster is too large to rewind to that action.
progress-fast-forwarding = Fast-forwarding the cluster. Commands wait until it has caught up.
progress-starting-pods = Starting Pods: { $ready } of { $wanted } are ready.
notice-nothing-to-undo = There is nothing to undo.
notice-nothing-to-redo = There is nothing to redo.
notice-no-earlier-change = There are no earlier changes.
notice-timer-search = Searching the next 24 hours for a timer ({ $searched } so far). Press Resume to stop searching.
notice-no-timer = No timer fires in the next 24 hours.
notice-nothing-to-follow = There is no change to follow yet. Delete a Pod or scale a Deployment first.
futures-branch = Two futures
futures-no-change = No change yet
futures-with-change = With the change
futures-without-change = Without the change
progress-loading-branch = Replaying the saved branch. Commands wait until it has caught up.
notice-branch-different = This branch doesn't replay as it was saved. { $differences }
open-attachments-damaged = Can't open this run, because the line with its branches is damaged. To open only the current branch, delete the line that starts with "#+" from the run file.
