@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.page.AffectedOperations
@import dev.ordeal.report.page.ReportData
@import static dev.ordeal.check.explain.Phrases.count
@param ReportData report
!{var affected = AffectedOperations.of(report);}
@if(affected != null)
    <p id="first-error" tabindex="-1">${affected.summary()}</p>
    <details open="${affected.rows().size() <= 10}">
    <summary>Table of these operations</summary>
    @template.roles(rows = affected.rows())
    @if(affected.leftOut() > 0)
        <p class="note">${count(affected.leftOut(), "more operation")} not in this table.</p>
    @endif
    </details>
@endif
