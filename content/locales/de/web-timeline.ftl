web-timeline-label = Zeitleiste
web-timeline-paused = Angehalten
web-timeline-rate = aktuell { $rate }×
web-timeline-live = Live
web-timeline-speed = Tempo
web-timeline-speed-menu = Tempo { $speed }
web-timeline-pause = Anhalten
web-timeline-resume = Fortsetzen
web-time = Zeit
web-timeline-range-hint = Hier ziehen, um einen Zeitraum auszuwählen
web-timeline-range-pods = Pod-Zeitverlauf anzeigen
web-timeline-range-zoom = Auf Zeitraum zoomen
web-timeline-range-reset = Ganzen Lauf anzeigen

web-time-moment-ago = Gerade eben.
web-time-seconds-ago = Vor { $count ->
    [one] 1 Sekunde
   *[other] { $count } Sekunden
}.
web-time-minutes-ago = Vor { $count } Minuten.
web-time-hours-ago = Vor { $count } Stunden.
web-history-tab = Verlauf
web-history-empty = Hier erscheinen deine Befehle und Störungen.
web-history-note = Klicke auf eine Aktion, um den Cluster zu diesem Zeitpunkt zu sehen.
web-history-go = Diesen Zeitpunkt ansehen
web-history-actions = Aktionen
web-history-branch-list = Zweige
web-history-label = Blick in die Vergangenheit
web-history-time-left = noch { $seconds } s
web-history-progress = Fortschritt
web-history-read-only = Jede Änderung hier beginnt einen neuen Zweig.
web-history-stop-comparing = Vergleich beenden
web-history-now = Zur Gegenwart
web-history-undo = Rückgängig: { $action }
web-history-redo = Wiederholen: { $action }
web-history-branch-start = ab { $time }
web-history-branch-name = Name von Zweig { $number }
web-history-branch-current = aktuell
web-history-compare = Vergleichen
web-view = Ansehen
web-history-delete = Löschen
web-history-delete-confirm = Den Zweig „{ $name }“ löschen? Seine eigenen Aktionen und Lesezeichen lassen sich nicht wiederherstellen.
web-history-too-many = Dieser Lauf hat mehr als { $max } Zweige, was das Speichern verlangsamt. Den ältesten, „{ $name }“, löschen?
web-history-switch = Wechseln
web-history-branches = { $count } Zweige

web-compare-title = Zwei Zweige
web-compare-sentence = Zwei Zweige zur selben Zeit. Ziehe die Zeitleiste, um zu sehen, wie sie auseinanderlaufen.
web-compare-shown = Angezeigter Zweig
web-compare-other = Anderer Zweig
web-compare-since = Seit { $time }
web-compare-failed = Fehlgeschlagene Anfragen
web-compare-total = von { $total }
web-compare-first = Erster Unterschied:
web-compare-added = Nur rechts
web-compare-removed = Nur links
web-compare-changed = Geändert
web-compare-same = Zu diesem Zeitpunkt unterscheiden sich die Zweige nicht.

web-follow-refusal = Ablehnung zeigen
web-follow-decision = Entscheidung zeigen
web-follow-path = Pfad zeigen
web-follow-hint = Uhr anhalten und Schritt für Schritt verfolgen
web-follow = Verfolgen
web-follow-last = Letzte Änderung verfolgen
web-next = Weiter
web-follow-resume = Fortsetzen
web-follow-hop = Schritt { $number } von { $count }
web-bookmark-position = Lesezeichen { $number } von { $count }
web-bookmark-count = { $count } Lesezeichen
web-back = Zurück
web-follow-end = Beenden
web-follow-now = Jetzt
web-follow-return = Zurück zum Lesezeichen
web-follow-spotlight = Spotlight
web-follow-exit = Verlassen

web-bookmark-name = Name des Lesezeichens bei { $time }
web-bookmark-show = Anzeigen
web-bookmark-remove = Entfernen
web-bookmark-menu = Lesezeichen
web-bookmark-empty = Setze Lesezeichen an den Stellen, die du präsentieren willst. Bild ab springt zum nächsten, Escape zurück zum aktuellen.
web-bookmark-add = Lesezeichen setzen
web-bookmark-add-all = Lesezeichen für jede Aktion
web-bookmark-copied = Der Präsentationslink wurde kopiert.
web-bookmark-copy-failed = Der Browser hat das Kopieren des Links nicht erlaubt.
web-bookmark-left-out = { $count ->
        [one] Im Link fehlt 1 Lesezeichen, das auf einem anderen Zweig liegt.
       *[other] Im Link fehlen { $count } Lesezeichen, die auf anderen Zweigen liegen.
    }
web-bookmark-record = Als Szene speichern
web-bookmark-copy = Link zur Präsentation kopieren
