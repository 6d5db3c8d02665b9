@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.page.FileLinks
@import dev.ordeal.report.page.ReportData
@import static dev.ordeal.check.explain.Phrases.count
@param ReportData report
@if(report.run() != null)
!{var links = FileLinks.of(report.run(), report.names());}
@template.links(links = links.own())
@if(!links.ofNodes().isEmpty())
    <h3>Nodes</h3>
    @template.links(links = links.ofNodes())
@endif
@if(links.leftOut() > 0)
    <p class="note">The directory nodes contains ${count(links.leftOut(), "more file")}.</p>
@endif
@endif
