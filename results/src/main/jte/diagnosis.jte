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
