@import dev.ordeal.check.explain.Phrases
@import dev.ordeal.report.page.Account
@import dev.ordeal.report.page.NodeEvidence
@import static dev.ordeal.check.explain.Phrases.count
@param Account account
@if(account.story().isPresent() && account.trial().run() != null)
    !{var nodes = NodeEvidence.of(account.trial().run());}
    @if(!nodes.isEmpty())
        <p>What each node had ${NodeEvidence.isOfFailure(account.trial().run()) ? "at the moment of the failure" : "when the trial ended"}. Binary data files are unchanged, so they may hold passwords; <code>report.md</code> quotes none of them.</p>
    @endif
    @for(var node : nodes)
        <details open="${node.waits().stream().anyMatch(each -> each.contains(" waits for a lock"))}"><summary>${account.told().names().of(node.node())}: ${count(node.files().size(), "file")}${node.waits().isEmpty() ? "" : ", and who waits for whom"}</summary>
        @template.links(links = node.files())
        <ul class="waits">
        @for(var wait : node.waits())
            <li>${wait}</li>
        @endfor
        </ul>
        </details>
    @endfor
@endif
