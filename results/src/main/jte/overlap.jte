@import dev.ordeal.report.search.OverlapHistory
@param OverlapHistory history
<figure>
  @template.diagram(diagram = OverlapLayout.of(history), name = "The copy of a request, held at a reply while its flow goes on")
  <figcaption class="note">The requests in their order, not to scale. Point at a small box for the name of its call or request.</figcaption>
</figure>
<p>No order of the requests, one at a time, explains that:</p>
<div class="scroll">
  <table class="cards">
    <thead><tr><th>The copy, sent alone</th><th>It got</th><th>The flow's ${history.orders().get(0).request()} got</th><th>The flow</th></tr></thead>
    <tbody>
      @for(var order : history.orders())
        <tr>
          <th scope="row">${order.place()}</th>
          <td data-label="it got">${order.answerToCopy()}</td>
          <td data-label="${order.request()} got">${order.answer()}</td>
          <td data-label="the flow">${order.haveTestsPassed() ? "passed" : "failed"}</td>
        </tr>
      @endfor
    </tbody>
  </table>
</div>
