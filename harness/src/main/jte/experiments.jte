@import dev.ordeal.harness.pages.ExperimentEntry
@import java.util.List
@param List<ExperimentEntry> experiments
<section class="top">
<h1>Experiments</h1>
@if(experiments.isEmpty())
    <p>The run store has no experiments yet. To run one: <code>${dev.ordeal.targetapi.shell.Shell.ordeal()} experiment FILE.yml</code></p>
@else
    <table class="cards">
    <thead><tr><th>Experiment</th><th>Outcome</th><th>Hypothesis</th><th class="n">Repetitions</th></tr></thead>
    <tbody>
    @for(var each : experiments)
        <tr>
        <th scope="row"><a href="${each.link()}">${each.name()}</a><small>${each.started()}</small></th>
        <td data-label="Outcome">@template.badge(badge = each.outcome())</td>
        <td data-label="Hypothesis">${each.hypothesis()}</td>
        <td class="n" data-label="Repetitions">${each.repetitions()}</td>
        </tr>
    @endfor
    </tbody>
    </table>
@endif
</section>
