@import dev.ordeal.report.page.ReportData
@param ReportData report
!{var parts = report.verdict().path("parts");}
@if(parts.isArray() && !parts.isEmpty())
    <table class="cards">
    <thead><tr><th>Checker</th><th>Verdict</th><th>Reason</th></tr></thead>
    <tbody>
    @for(var part : parts)
        <tr>
        <th scope="row">${part.path("checker").asString("invariants")}</th>
        <td data-label="Verdict">@template.badge(verdict = part.path("verdict").asString("unknown"))</td>
        <td data-label="Reason">${part.path("reason").asString("")}</td>
        </tr>
    @endfor
    </tbody>
    </table>
@endif
