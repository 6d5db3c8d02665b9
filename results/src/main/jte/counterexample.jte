@import dev.ordeal.report.page.CounterexampleView
@import dev.ordeal.report.page.ReportData
@import static dev.ordeal.report.Quantities.*
@import static dev.ordeal.check.explain.Phrases.count
@param ReportData report
!{var example = CounterexampleView.of(report);}
@if(example != null)
    <p class="words" id="first-error" tabindex="-1">@if(!example.key().isEmpty())<span class="key">Key <code>${example.key()}</code></span>@endif${example.words()}</p>
    @if(!example.states().isEmpty())
        <p>Possible states just before the operation returned:</p>
        <ul class="states">
        @for(var state : example.states())
            <li><code>${state.state()}</code>${state.refusal().isEmpty() ? "" : " – " + state.refusal()}</li>
        @endfor
        </ul>
    @endif
    @if(example.even() != null)
        <div class="switch">
        @if(example.toScale() != null)
            <input type="radio" name="scale" id="scale-even" checked>
            <label for="scale-even">Evenly spaced</label>
            <input type="radio" name="scale" id="scale-real">
            <label for="scale-real">To scale</label>
        @endif
        <figure class="scale-even">
        @template.diagram(diagram = example.even(), name = "Deciding operations by process, evenly spaced; the table below lists them all")
        @if(example.notInEven() > 0)
            <figcaption>${count(example.notInEven(), "more operation")} in the table below.</figcaption>
        @endif
        </figure>
        @if(example.toScale() != null)
            <figure class="scale-real">
            @template.diagram(diagram = example.toScale(), name = "Operations by process and time; the table below lists them all")
            @if(example.notToScale() > 0)
                <figcaption>${count(example.notToScale(), "more operation")} outside this period, in the table below.</figcaption>
            @endif
            </figure>
        @endif
        </div>
        <p class="legend">
        <span class="error">✗ no valid linearization point</span>
        @if(example.shows("ok"))
            <span class="ok">ok</span>
        @endif
        @if(example.shows("fail"))
            <span class="fail">fail</span>
        @endif
        @if(example.shows("info"))
            <span class="info">outcome unknown</span>
        @endif
        @if(!example.even().line().isEmpty())
            <span class="point">linearization point (one valid order)</span>
        @endif
        </p>
        <details>
        <summary>Table of these operations</summary>
        <div class="scroll">
        <table class="cards">
        <thead><tr><th>Process</th><th>Node</th><th>Operation</th><th>Role</th><th>Outcome</th><th class="n">Call</th><th class="n">Return</th><th class="n">Linearization point</th><th>State before → after</th><th>Error</th></tr></thead>
        <tbody>
        @for(var row : example.rows())
            <tr class="${row.error() ? "error" : null}">
            <td data-label="Process">${row.operation().process()}</td>
            <td data-label="Node">${row.operation().node()}</td>
            <td data-label="Operation">${row.error() ? "✗ " : ""}${row.operation().label()}</td>
            <td data-label="Role">${row.role()}</td>
            <td data-label="Outcome">${row.operation().type()}</td>
            <td class="n" data-label="Call">${time(row.operation().callNanos())}</td>
            <td class="n" data-label="Return">${time(row.operation().returnNanos())}</td>
            <td class="n" data-label="Linearization point">${row.point()}</td>
            <td data-label="State before → after">${row.transition()}</td>
            <td data-label="Error">${row.operation().error()}</td>
            </tr>
        @endfor
        </tbody>
        </table>
        </div>
        @if(example.leftOut() > 0)
            <p class="note">verdict.json contains ${count(example.leftOut(), "more operation")}.</p>
        @endif
        </details>
    @endif
@endif
