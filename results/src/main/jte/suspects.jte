@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.confirmed.Suspects
@import dev.ordeal.report.page.Account
@import static dev.ordeal.check.explain.Phrases.count
@param Account account
@if(account.suspects().isPresent())
    !{var suspects = account.suspects().get();}
    !{var first = Math.min(Account.FIRST_SUSPECTS, suspects.lines().size());}
    @if(suspects.lines().isEmpty())
        <p>${suspects.passing() == 0 ? "No neighbour of the scenario passes, so there is nothing to compare it with." : "No log line tells this run from those that pass."}</p>
    @else
        <p>These lines best tell the failure from ${count(suspects.passing(), "passing run")} of nearly the same scenario. They are hints, not proof.</p>
        @template.suspectlines(lines = suspects.lines().subList(0, first), start = 1, passing = suspects.passing())
        @if(suspects.lines().size() > first)
            <details><summary>${count(suspects.lines().size() - first, "more line")}</summary>
            @template.suspectlines(lines = suspects.lines().subList(first, suspects.lines().size()), start = first + 1, passing = suspects.passing())
            </details>
        @endif
    @endif
    <h3>What it takes</h3>
    <table class="neighbours">
    <thead><tr><th>The scenario</th><th>Result</th></tr></thead>
    <tbody>
    @for(var each : suspects.neighbours())
        <tr><td><code>${each.change()}</code></td>
        <td><span class="badge ${each.outcome() == Suspects.Outcome.PASSES ? "good" : each.outcome() == Suspects.Outcome.FAILS ? "bad" : "doubtful"}">${each.outcome().words()}</span> <small>${each.words()}</small></td></tr>
    @endfor
    </tbody>
    </table>
    <details><summary>The scenario, for ordeal replay</summary><pre class="command"><code>${suspects.scenario()}</code></pre></details>
@elseif(account.canBeExplained())
    <p>None yet. <code>ordeal explain</code> with the folder of this run shrinks the trial, and finds the log lines that only its failure has.</p>
@endif
