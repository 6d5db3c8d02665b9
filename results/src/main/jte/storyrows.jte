@import dev.ordeal.report.page.Story
@import java.util.List
@import static dev.ordeal.report.Quantities.time
@param List<String> nodes
@param List<Story.Row> rows
<div class="scroll">
<table class="story ${nodes.stream().anyMatch(node -> node.length() > 2) ? "upright" : ""}">
<thead><tr><th class="when">Time</th>@for(var node : nodes)<th class="node"><span>${node}</span></th>@endfor<th></th></tr></thead>
<tbody>
@for(var row : rows)
    <tr class="step-${row.kind().tone()}">
    <td class="when">${time(row.nanos())}</td>
    @for(int i = 0; i < nodes.size(); i++)
        <td class="track ${row.lanes().get(i).tone()}" title="${nodes.get(i)}: ${row.lanes().get(i).words()}">@if(row.at().contains(nodes.get(i)))<b></b>@endif</td>
    @endfor
    <td class="what"><div>@if(!row.note().isEmpty())<em>${row.note()}</em> @endif${row.words()}</div></td>
    </tr>
@endfor
</tbody>
</table>
</div>
