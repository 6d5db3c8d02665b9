@import dev.ordeal.harness.pages.TrendsView
@param TrendsView trends
<section class="top">
<h1>Nightly runs</h1>
@if(trends.choices().isEmpty())
    <p>The run store has no nightly runs yet. To start one: <code>${dev.ordeal.targetapi.shell.Shell.ordeal()} nightly FILE.yml</code></p>
@else
    <form class="filters" method="get" action="/nights">
    @for(var choice : trends.choices())
        @template.choice(choice = choice)
    @endfor
    <span class="actions"><button>Show</button></span>
    </form>
@endif
</section>
@if(!trends.problem().isEmpty())
    <p class="problem">${trends.problem()}</p>
@endif
@if(!trends.grid().isEmpty())
    <section id="grid">
    <div class="scroll">
    <table class="grid">
    <thead><tr><th>Configuration</th>
    @for(var date : trends.dates())
        <th>${date}</th>
    @endfor
    </tr></thead>
    <tbody>
    @for(var row : trends.grid())
        <tr>
        <th scope="row">${row.configuration()}</th>
        @for(var cell : row.cells())
            <td>
            @if(cell.link() != null)
                <a class="badge ${cell.tone()}" href="${cell.link()}" title="${cell.title()}" aria-label="${cell.title()}">${cell.sign()}</a>
            @else
                <span class="badge ${cell.tone()}" title="${cell.title()}">${cell.sign()}</span>
            @endif
            </td>
        @endfor
        </tr>
    @endfor
    </tbody>
    </table>
    </div>
    <p class="note">Each square is the worst trial of a configuration in a night and leads to its run. ✗ invalid, ! harness error, ? unknown, – did not run or finish.</p>
    </section>
@endif
@if(trends.plots() != null)
    <p id="script-problem" class="problem" hidden></p>
    @if(!trends.note().isEmpty())
        <p class="note">${trends.note()}</p>
    @endif
    <section class="trend"><h2>Verdicts (trials per night)</h2><div class="plot" id="verdicts"></div></section>
    <section class="trend"><h2>Throughput (successful operations per second)</h2><div class="plot" id="throughput"></div></section>
    <section class="trend"><h2>Recovery (seconds)</h2><div class="plot" id="recovery"></div></section>
    <section class="trend"><h2>Checker time (seconds)</h2><div class="plot" id="checker"></div></section>
    <p class="note">Each point is the median over the new trials of a configuration that have a verdict. The plots leave out clusters that never recovered; the table includes them.</p>
    <details id="cells">
    <summary>Table of these figures</summary>
    <table class="cards">
    <thead><tr><th>Night</th><th>Configuration</th><th class="n">Throughput</th><th class="n">Recovery</th><th class="n">Checker time</th></tr></thead>
    <tbody>
    @for(var row : trends.medians())
        <tr>
        <th scope="row">${row.night()}</th>
        <td data-label="Configuration">${row.configuration()}</td>
        <td class="n" data-label="Throughput">${row.throughput()}</td>
        <td class="n" data-label="Recovery">${row.recovery()}</td>
        <td class="n" data-label="Checker time">${row.checkerTime()}</td>
        </tr>
    @endfor
    </tbody>
    </table>
    </details>
    <section id="nights">
    <h2>All nights</h2>
    <table class="cards">
    <thead><tr><th>Night</th><th>Shard</th><th>Trials</th></tr></thead>
    <tbody>
    @for(var night : trends.nights())
        <tr>
        <th scope="row"><a href="${night.link()}">${night.name()}</a></th>
        <td data-label="Shard">${night.shard()}</td>
        <td data-label="Trials">${night.trials()}</td>
        </tr>
    @endfor
    </tbody>
    </table>
    </section>
@endif
