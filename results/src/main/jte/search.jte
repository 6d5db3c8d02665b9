@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.Quantities
@param SearchPage page
!{var search = page.search();}
<header class="verdict ${page.tone()}">
<p class="kicker">Search of ${search.subject()} <span>${Quantities.date(page.directory().started())}</span></p>
<h1 id="verdict">${Phrases.capitalized(search.title())}</h1>
<p class="reason">${Phrases.capitalized(search.summary())}</p>
</header>
@if(!search.recovery().isEmpty())
    !{var table = new dev.ordeal.report.search.RecoveryTable(search.recovery());}
    <section id="recovery">
    <h2>Recovery after each fault</h2>
    <div class="scroll">
    <table class="cards">
    <thead><tr><th>Service</th>@for(var fault : table.faults())<th>${fault}</th>@endfor</tr></thead>
    <tbody>
    @for(var service : table.services(table.faults()))
        <tr>
        <th scope="row">${service}</th>
        @for(var fault : table.faults())
            !{var cell = table.cell(service, fault);}
            <td data-label="${fault}">@if(cell.isPresent())<span class="badge ${cell.get().tone()}">${cell.get().text()}</span>@else-@endif</td>
        @endfor
        </tr>
    @endfor
    </tbody>
    </table>
    </div>
    @for(var remark : table.remarks())
        <p>${remark}</p>
    @endfor
    </section>
@endif
@if(!search.connections().isEmpty())
    @template.connections(picture = new ConnectionPicture(search.connections()))
@endif
<section id="glance">
<dl class="tiles">
@template.tile(name = "Trials", figure = Phrases.number(search.tried().trials()))
@template.tile(name = "Failed", figure = Phrases.number(search.tried().failed()))
@template.tile(name = Phrases.capitalized(page.undecided()), figure = Phrases.number(search.undecided()))
@template.tile(name = "Duration", figure = Quantities.duration(search.millis() * 1_000_000))
</dl>
</section>
@for(var note : search.notes())
    <p class="note">${note}</p>
@endfor
@if(!search.failures().isEmpty())
    <section id="failures">
    <h2>Failures</h2>
    @for(var failure : search.distinctFailures())
        <article class="failure">
        <h3><span class="badge ${failure.state().tone()}">${failure.state().word()}</span> ${failure.title()}</h3>
        @for(var diagnosis : failure.diagnoses())
    @template.diagnosis(diagnosis = diagnosis, run = failure.run())
    @else
    <p>${failure.words()}</p>
    @endfor
        @if(!failure.needs().isEmpty())
            <dl class="facts">
            <div><dt>Needs</dt><dd>${failure.needs()}</dd></div>
            <div><dt>Trials that failed like it</dt><dd>${Phrases.number(failure.trials())} of ${Phrases.number(search.tried().trials())}</dd></div>
            @if(!failure.run().isEmpty())
                <div><dt>A failing run</dt><dd><a href="${failure.run()}/report.html">Report</a></dd></div>
            @endif
            </dl>
        @endif
        @if(!failure.scenario().isEmpty())
            <details open="${failure.state().failsBuild() && failure.scenario().lines().count() < 40}">
            <summary>Steps</summary>
            <pre class="command"><code>${failure.steps()}</code></pre>
            </details>
        @endif
        <p class="note">Is it fixed? <code>${failure.command()}</code></p>
        </article>
    @endfor
    @if(search.acceptCommand(page.directory()).isPresent())
        <h3>To accept the new failures</h3>
        <pre class="command"><code>${search.acceptCommand(page.directory()).get()}</code></pre>
    @endif
    </section>
@endif
@if(!search.warnings().isEmpty())
    <section id="warnings">
    <h2>Warnings</h2>
    @for(var warning : search.warnings())
        <article class="failure">
        <h3><span class="badge doubtful">warning</span> ${warning.title()}</h3>
        @for(var diagnosis : warning.diagnoses())
            @template.diagnosis(diagnosis = diagnosis, run = ".")
        @endfor
        <details>
        <summary>Steps</summary>
        <pre class="command"><code>${warning.steps()}</code></pre>
        </details>
        <p class="note">Is it fixed? <code>${warning.command()}</code></p>
        </article>
    @endfor
    </section>
@endif
@if(search.recovery().stream().anyMatch(cell -> !cell.impacts().isEmpty()))
    <section id="impact">
    <h2>What users saw</h2>
    @for(var cell : search.recovery())
        @for(var impact : cell.impacts())
            <details open="${cell.state().isFailure() || !cell.detail().isEmpty()}">
            <summary>${cell.service()}, ${cell.fault()}: ${impact.words()}</summary>
            @template.impact(plot = new ImpactPlot(impact))
            </details>
        @endfor
    @endfor
    </section>
@endif
@if(!search.calls().isEmpty())
    @template.calls(table = new dev.ordeal.report.search.CallTable(search.calls()))
@endif
@if(!search.overlaps().isEmpty())
  @template.overlaps(table = new dev.ordeal.report.search.OverlapTable(search.overlaps()))
@endif
@if(search.tried().trials() > 1 && !search.isOfStack())
    <section id="behaviour">
    <h2>New behaviour over time</h2>
    <p>${page.advice()}</p>
    <figure class="growth">
    <small>${Phrases.number(page.most())} behaviours</small>
    <svg viewBox="0 0 100 100" preserveAspectRatio="none" role="img" aria-label="Behaviours seen so far, over the time of the search">
    @for(var line : page.lines())
        <path d="${line}"/>
    @endfor
    </svg>
    <figcaption><small>0</small><small>${page.length()}</small></figcaption>
    </figure>
    <p class="note">A behaviour is a state of the system, a kind of event, or a fault at such an event. Each shard has a line.</p>
    </section>
@endif
@if(search.tried().trials() > 0)
    <section id="tried">
    <h2>Faults and events</h2>
    @if(search.tried().faults().isEmpty())
        <p>No fault was injected.</p>
    @else
        <p>How often each fault was injected:</p>
        <dl class="tiles">
        @for(var fault : search.tried().faults().entrySet())
            @template.tile(name = fault.getKey(), figure = Phrases.number(fault.getValue()))
        @endfor
        </dl>
    @endif
    @template.eventkinds(title = "Kinds of events at which a fault was injected", kinds = search.tried().struck())
    @template.eventkinds(title = "Kinds of events that never got a fault", kinds = search.tried().spared())
    </section>
@endif
@if(!search.tried().reasons().isEmpty())
    <section id="undecided">
    <h2>Trials ${page.undecided()}</h2>
    @for(var reason : search.tried().reasons())
        <p><strong>${Phrases.count(reason.trials(), "trial")}.</strong> ${reason.words()}</p>
        <pre class="command"><code>${reason.command()}</code></pre>
    @endfor
    </section>
@endif
@if(!search.phases().isEmpty())
<section id="phases">
  <h2>Where the time went</h2>
  <dl class="tiles">
    @for(var phase : search.phases())
    @template.tile(name = phase.name(), figure = Quantities.duration(phase.millis() * 1_000_000))
    @endfor
  </dl>
</section>
@endif
<section>
<h2>Command to search again</h2>
<pre class="command"><code>${search.command()}</code></pre>
</section>
