@param ReportData report
!{var failure = StackFailure.of(report);}
@if(failure.diagnosis().isPresent())
@template.diagnosis(diagnosis = failure.diagnosis().get(), run = ".")
@endif
@if(!failure.output().isEmpty())
<details><summary>The whole output of the failed tests</summary><pre class="command"><code>${failure.output()}</code></pre></details>
@endif
