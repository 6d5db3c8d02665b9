@import dev.ordeal.report.log.SuspectRanking
@import java.util.List
@import static dev.ordeal.report.Quantities.time
@param List<SuspectRanking.Suspect> lines
@param int start
@param int passing
<ol class="suspects" start="${start}">
@for(var each : lines)
    <li><code>${each.line().text()}</code>
    <small><a href="#log" data-log-at="${Math.floorDiv(each.line().nanos(), 1000L)}">${time(each.line().nanos())}</a> · ${each.line().node()} · ${each.line().level().name()} · ${each.words(passing)}</small></li>
@endfor
</ol>
