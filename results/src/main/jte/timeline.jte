@import dev.ordeal.report.page.AffectedOperations
@import dev.ordeal.report.page.FaultRow
@import dev.ordeal.report.page.ReportData
@import dev.ordeal.report.page.ScriptData
@import dev.ordeal.report.page.TimelineData
@import static dev.ordeal.report.Quantities.*
@import static dev.ordeal.check.explain.Phrases.count
@import static dev.ordeal.check.explain.Phrases.number
@param ReportData report
!{var impact = StackFailure.of(report).impact();}
@if(impact.isPresent())
    <p>${impact.get().words()} Times count from the beginning of the fault.</p>
    @template.impact(plot = new ImpactPlot(impact.get()))
@elseif(report.history() != null && report.history().endNanos() > 0)
    <noscript><p class="note">The plots need JavaScript. The tables below do not.</p></noscript>
    <div id="timeline" hidden>
    <div class="tools" role="toolbar" aria-label="Zoom">
    <button type="button" data-zoom="in">Zoom in</button>
    <button type="button" data-zoom="out">Zoom out</button>
    <button type="button" data-zoom="earlier">Earlier</button>
    <button type="button" data-zoom="later">Later</button>
    <button type="button" data-zoom="all">Whole trial</button>
    @if(report.firstError() != null)
        <button type="button" data-zoom="error">First error</button>
    @endif
    <span id="interval"></span>
    </div>
    <h3 id="faults-title">Faults</h3>
    <div id="strip"></div>
    <p id="fault-words" aria-live="polite">Select a fault for its details.</p>
    @if(!report.events().leaderships().isEmpty())
        <h3>Leaders</h3>
        <canvas id="leaders" class="lane" role="img" aria-label="Number of groups that each node led"></canvas>
        <p id="leader-words" aria-live="polite">Darker means that the node leads more groups. Sampled once per second.</p>
    @endif
    @if(AffectedOperations.of(report) != null)
        <h3>Affected operations</h3>
        <canvas id="affected" class="lane" role="img" aria-label="Affected operations of each node"></canvas>
        <p id="affected-words" aria-live="polite">Point at a mark to see the operation.</p>
    @endif
    <h3>Operations</h3>
    <canvas id="operations" class="lane" role="img" aria-label="Operations of each client"></canvas>
    <p id="operation-words" aria-live="polite">Point at an operation for its details. Drag to move, use Ctrl and the wheel to zoom. Zoomed out, the coloured part is the share of failed or unknown operations.</p>
    @if(report.operations().leftOut() > 0)
        <p class="note">The page has room for the first ${count(report.operations().operations(), "operation")}. ${number(report.operations().leftOut())} more are in history.jsonl.</p>
    @endif
    <h3>Operations per second</h3>
    <div id="rate" class="plot"></div>
    <h3>Latency of successful operations</h3>
    <div id="latency" class="plot"></div>
    </div>
    @if(report.history().faults().size() > FaultRow.ROWS_MAX)
        <p class="note">The timeline shows the first ${FaultRow.ROWS_MAX} of ${count(report.history().faults().size(), "fault")}.</p>
    @endif
    <p class="note">The plots count an operation when it completes. Drag over a plot, or pinch it, to zoom.</p>
    <script type="application/json" id="timeline-data">$unsafe{ScriptData.json(TimelineData.of(report))}</script>
    <script type="application/octet-stream" id="operations-data">$unsafe{report.operations().base64()}</script>
@endif
