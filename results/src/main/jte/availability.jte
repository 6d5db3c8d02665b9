@import dev.ordeal.report.OperationCounts
@import dev.ordeal.report.page.FaultRow
@import dev.ordeal.report.page.ReportData
@import java.util.LinkedHashMap
@import static dev.ordeal.report.Quantities.*
@import static dev.ordeal.check.explain.Phrases.number
@param ReportData report
@if(report.availability() != null)
    !{var availability = report.availability();}
    !{var periods = new LinkedHashMap<String, OperationCounts>();}
    !{periods.put("Without faults", availability.outsideFaults());}
    !{periods.put("During faults", availability.underFaults());}
    !{periods.put("Whole trial", availability.all());}
    <table class="cards">
    <thead><tr><th>Period</th><th class="n">Success rate</th><th class="n">Answered</th><th class="n">Throughput</th><th class="n">Operations</th><th class="n">Duration</th></tr></thead>
    <tbody>
    @for(var period : periods.entrySet())
        !{var counts = period.getValue();}
        <tr>
        <th scope="row">${period.getKey()}</th>
        <td class="n" data-label="Success rate">${percent(counts.okRate())}</td>
        <td class="n" data-label="Answered">${percent(counts.answeredRate())}</td>
        <td class="n" data-label="Throughput">${perSecond(counts.okPerSecond())}</td>
        <td class="n" data-label="Operations">${number(counts.operations())}</td>
        <td class="n" data-label="Duration">${duration(counts.nanos())}</td>
        </tr>
    @endfor
    </tbody>
    </table>
    @if(!availability.faults().isEmpty())
        <h3>Effect of each fault</h3>
        <table class="cards">
        <thead><tr><th>Fault</th><th class="n">Success rate before</th><th class="n">During</th><th class="n">After</th><th class="n">First success after injection</th><th class="n">Longest outage</th><th class="n">Recovery after healing</th></tr></thead>
        <tbody>
        @for(var each : availability.faults().subList(0, Math.min(FaultRow.ROWS_MAX, availability.faults().size())))
            <tr>
            <th scope="row">${new FaultRow(each.fault()).title()}</th>
            <td class="n" data-label="Success rate before">${percent(each.before().okRate())}</td>
            <td class="n" data-label="During">${percent(each.during().okRate())}</td>
            <td class="n" data-label="After">${percent(each.after().okRate())}</td>
            <td class="n" data-label="First success after injection">${duration(each.firstOkAfterBeginNanos())}</td>
            <td class="n" data-label="Longest outage">${duration(each.longestWithoutOkNanos())}</td>
            <td class="n" data-label="Recovery after healing">${each.fault().healed() ? duration(each.firstOkAfterHealNanos()) : "not healed"}</td>
            </tr>
        @endfor
        </tbody>
        </table>
        @template.more(rows = availability.faults().size(), max = FaultRow.ROWS_MAX)
    @endif
    <p class="note">The success rate is the share of operations that completed with ok. Each node counts equally, and the time with and without each fault counts by its length. So a node that is dead or hangs costs its share, however many operations its clients sent. Answered operations also include each compare-and-set that found another value than expected. An operation counts in the period in which the client invoked it. Before and after are the five seconds on either side of a fault, without the time of other faults.</p>
@endif
