@import dev.ordeal.report.search.Diagnosis
@param Diagnosis diagnosis
@param String run
<dl class="diagnosis">
  @for(var line : diagnosis.lines())
  <dt>${line.label()}</dt><dd>${line.text()}</dd>
  @endfor
  @if(!run.isEmpty())
  <dt>usual fixes</dt><dd><a href="${run}/${diagnosis.symptom().link()}">${diagnosis.symptom().heading()}</a></dd>
  @endif
</dl>
@for(var overlap : diagnosis.overlaps())
  @template.overlap(history = overlap)
@endfor
@for(var writes : diagnosis.writes())
  <figure>
    @template.diagram(diagram = WriteLayout.of(writes), name = "A confirmed write, the fault, and the reads after it")
    <figcaption class="note">The confirmed write and its reads, in their order and not to scale. Times count from the beginning of the fault.</figcaption>
  </figure>
@endfor
