@import dev.ordeal.harness.pages.NightView
@param NightView night
@template.verdict(verdict = night.verdict())
@template.tiles(tiles = night.tiles())
@template.notes(notes = night.notes())
@if(!night.failures().isEmpty())
    <section>
    <h2>Failures</h2>
    @template.nighttrials(trials = night.failures())
    </section>
@endif
@if(!night.searches().isEmpty())
    <section>
    <h2>Searches</h2>
    @template.searchtable(searches = night.searches())
    </section>
@endif
@if(!night.configurations().isEmpty())
    <section>
    <h2>Performance regressions</h2>
    @if(night.regressions().isEmpty())
        <p class="note">${night.noRegressions()}</p>
    @else
        @template.list(lines = night.regressions())
    @endif
    </section>
@endif
@for(var list : night.lists())
    @if(!list.lines().isEmpty())
        <section>
        <h2>${list.title()}</h2>
        @template.list(lines = list.lines())
        </section>
    @endif
@endfor
@if(!night.configurations().isEmpty())
    <section>
    <h2>Configurations</h2>
    <table class="cards">
    <thead><tr><th>Configuration</th><th class="n">Trials</th><th class="n">Valid</th><th class="n">Throughput</th><th class="n">Recovery</th></tr></thead>
    <tbody>
    @for(var row : night.configurations())
        <tr>
        <th scope="row">${row.name()}</th>
        <td class="n" data-label="Trials">${row.trials()}</td>
        <td class="n" data-label="Valid">${row.valid()}</td>
        <td class="n" data-label="Throughput">${row.throughput()}</td>
        <td class="n" data-label="Recovery">${row.recovery()}</td>
        </tr>
    @endfor
    </tbody>
    </table>
    </section>
@endif
@if(!night.trials().isEmpty())
    <section>
    <h2>Trials</h2>
    @template.nighttrials(trials = night.trials())
    </section>
@endif
@template.command(title = "Command to repeat this run", command = night.command())
