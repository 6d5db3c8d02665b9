@import dev.ordeal.report.Quantities
@import dev.ordeal.report.page.Account
@import dev.ordeal.report.page.HtmlReport
@import dev.ordeal.report.page.VerdictHeader
@import java.util.List
@param Account account
@param VerdictHeader verdict
@param List<HtmlReport.RenderedSection> sections
!{var report = account.told();}
<header class="verdict ${verdict.verdict()}">
<p class="kicker">${account.trial().name()} <span>${account.place()}</span> <span>${report.run() == null ? "" : Quantities.date(report.run().started())}</span></p>
<hgroup><h1 id="verdict">${account.diagnosis().map(each -> each.title()).orElse(verdict.title())}</h1>@if(!account.system().isEmpty())<p>${account.system()}</p>@endif</hgroup>
@if(account.diagnosis().isEmpty())
  <p class="reason">${verdict.headline()}</p>
  @endif
  @if(!verdict.reason().isEmpty() && account.diagnosis().isEmpty())
    <p class="rest">${verdict.reason()}</p>
@endif
@if(!verdict.wholeReason().isEmpty())
    <details><summary>Full text</summary><p class="rest">${verdict.wholeReason()}</p></details>
@endif
@if(account.confirmation().isPresent() || account.versions().isPresent())
    <p class="rest"><a href="#confirmed">${account.confirmation().map(each -> "Real processes: " + each.words() + ". ").orElse("")}${account.versions().map(each -> "Versions: " + each.words() + ".").orElse("")}</a></p>
@endif
@if(report.firstError() != null)
    <a class="jump" href="#first-error">Jump to the first error</a>
@endif
@if(!verdict.checker().isEmpty() && !dev.ordeal.report.RunConfiguration.isOfStack(report.trial()))
    <p class="by">${verdict.checker()}</p>
@endif
</header>
<p id="script-problem" class="problem" hidden></p>
!{var notesComeLast = (report.isTest() && report.failed()) || account.diagnosis().isPresent();}
@for(var remark : notesComeLast ? List.<String>of() : report.events().remarks())
    <p class="problem">Note: ${remark}.</p>
@endfor
@for(var problem : account.problems())
    <p class="problem">${problem}</p>
@endfor
@for(var section : sections)
    <section id="${section.id()}">
    @if(!section.title().isEmpty())
        <h2>${section.title()}</h2>
    @endif
    @if(section.id().equals("glance") && account.isShrunk())
        <h2>The original trial</h2>
        <p>All above is of the scenario that this trial was shrunk to. Its own verdict: ${VerdictHeader.of(account.trial()).headline()}</p>
    @endif
    @if(section.failure().isEmpty() && report.failed() && HtmlReport.FOLDED.contains(section.id()))
        <details><summary>Show</summary>$unsafe{section.html()}</details>
    @elseif(section.failure().isEmpty())
        $unsafe{section.html()}
    @else
        <p class="problem">This section could not be rendered: ${section.failure()}. The verdict is not affected.</p>
    @endif
    </section>
@endfor
@if(notesComeLast && !report.events().remarks().isEmpty())
    <section id="notes">
    <h2>Notes</h2>
    <ul>@for(var remark : report.events().remarks())<li>${remark}</li>@endfor</ul>
    </section>
@endif
