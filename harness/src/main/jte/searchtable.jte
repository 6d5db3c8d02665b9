@param java.util.List<dev.ordeal.harness.pages.SearchEntry> searches
<table class="cards">
<thead><tr><th>Search</th><th>Outcome</th><th>Result</th></tr></thead>
<tbody>
@for(var each : searches)
    <tr>
    <th scope="row">@template.linked(text = each.name(), link = each.link()) <small>${each.started()}</small></th>
    <td data-label="Outcome">@template.badge(badge = each.outcome())</td>
    <td data-label="Result"><span>${each.summary()}
    @if(!each.failures().isEmpty())
        <details open>
        <summary>Failures</summary>
        @template.list(lines = each.failures())
        </details>
    @endif
    </span></td>
    </tr>
@endfor
</tbody>
</table>
