@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.search.CallTable
@param CallTable table
!{var faults = table.faults();}
<section id="calls">
<h2>What happened when each call was broken</h2>
<p>Calls: ${table.summary()}.</p>
<p class="note">A fault was <em>handled</em> if the tests passed in spite of it, and the stack <em>recovered</em> if they failed and then passed again. <em>Not met</em> means that the call was not made in the run that should have broken it.</p>
@for(var remark : table.remarks())
    <p>${Phrases.capitalized(remark)}</p>
@endfor
@for(var request : table.byRequest().entrySet())
    !{var hasFinding = request.getValue().stream().flatMap(row -> row.attempts().stream()).anyMatch(each -> !each.finding().isEmpty());}
    <details open="${hasFinding || table.rows().size() < 30}">
    <summary>${request.getKey().isEmpty() ? "Outside of requests" : request.getKey()}: ${Phrases.count(request.getValue().size(), "call")}</summary>
    <div class="scroll">
    <table class="cards">
    <thead><tr><th>Call</th><th>From and to</th>@for(var fault : faults)<th>${Phrases.capitalized(fault.heading())}</th>@endfor</tr></thead>
    <tbody>
    @for(var row : request.getValue())
        <tr>
        <th scope="row">${row.position()}. ${row.name().isEmpty() ? "(no name)" : row.name()}</th>
        <td data-label="from and to">${row.caller()} → ${row.dependency()}</td>
        @for(var fault : faults)
            !{var attempt = row.attempt(fault);}
            <td data-label="${fault.heading()}">@if(attempt.isPresent())<span class="badge ${attempt.get().tone()}" title="${attempt.get().finding()}">${attempt.get().text()}</span>@else-@endif</td>
        @endfor
        </tr>
    @endfor
    </tbody>
    </table>
    </div>
    </details>
@endfor
</section>
