@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.page.Account
@import dev.ordeal.report.page.VerdictHeader
@import static dev.ordeal.check.explain.Phrases.count
@param Account account
@if(!account.log().nodes().isEmpty())
    !{var packed = account.log().packed();}
    <noscript><p class="note">The log needs JavaScript. The folder of a failed run has it as merged-log.txt.</p></noscript>
    <div id="log-view" hidden data-from="${Math.floorDiv(account.fromNanos(), 1000L)}" data-to="${account.toNanos() / 1000}">
    <div class="tools">
    <select id="log-node" aria-label="Node"><option value="">All nodes</option>@for(var node : account.log().nodes())<option>${node}</option>@endfor</select>
    <select id="log-level" aria-label="Level"><option value="0">All levels</option><option value="1">Info and above</option><option value="2">Warnings and errors</option><option value="3">Errors</option></select>
    <input id="log-text" type="search" placeholder="Text" aria-label="Text">
    <label><input id="log-clients" type="checkbox" checked> Operations</label>
    @if(account.story().isPresent())
        <label><input id="log-whole" type="checkbox"> Whole trial</label>
    @endif
    <span id="log-count" class="note" aria-live="polite"></span>
    </div>
    <div id="log-lines" tabindex="0"></div>
    </div>
    @if(VerdictHeader.of(account.told()).verdict().equals("valid"))
        <p class="note">Of a valid trial, the page has only the first warnings and errors.</p>
    @endif
    @if(account.log().leftOut() > 0)
        <p class="note">The page has no room for ${count(account.log().leftOut(), "line")} far from the failure. The nodes' logs have them.</p>
    @endif
    <script type="application/octet-stream" id="log-data">$unsafe{packed}</script>
@endif
