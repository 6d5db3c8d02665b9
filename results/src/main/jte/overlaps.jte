@import dev.ordeal.report.search.OverlapTable
@param OverlapTable table
<section id="overlaps">
  <h2>What happened when requests overlapped</h2>
  <p>Overlaps: ${table.summary()}.</p>
  <p class="note">A copy of each request waited for the reply to one of its calls while the tests went on. An overlap is <em>left out</em> if the time was up, or if its call did not come.</p>
  <div class="scroll">
    <table class="cards">
      <thead><tr><th>Request</th><th>Overlaps</th><th>Left out</th><th>Findings</th></tr></thead>
      <tbody>
        @for(var row : table.rows())
          <tr>
            <th scope="row">${row.request()}</th>
            <td data-label="overlaps">${row.tried()}</td>
            <td data-label="left out">${row.leftOut()}</td>
            <td data-label="findings">@for(var finding : row.findings())<div><span class="badge ${finding.state().tone()}">${finding.state().text()}</span> ${finding.words()}</div>@else-@endfor</td>
          </tr>
        @endfor
      </tbody>
    </table>
  </div>
</section>
