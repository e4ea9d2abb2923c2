web-assumptions = Annahmen
web-assumptions-note = Orrery hat Folgendes geraten oder ignoriert. Ein echter Cluster kann sich anders verhalten.
web-assumptions-more = { $more ->
    [one] 1 weitere Annahme ist nicht aufgeführt.
   *[other] { $more } weitere Annahmen sind nicht aufgeführt.
}
web-assumptions-description = Image-Beschreibung
web-assumptions-save = Beschreibung speichern
