@import dev.ordeal.report.page.Account
@import java.util.Locale
@param Account account
@if(account.confirmation().isPresent())
    !{var confirmation = account.confirmation().get();}
    <p>Real processes: <strong>${confirmation.words()}</strong></p>
    <ul>
    @for(var obstacle : confirmation.obstacles().stream().skip(1).toList())
        <li>${account.told().names().in(obstacle)}</li>
    @endfor
    @for(var each : confirmation.tries())
        <li><a href="./${each.run()}/report.html">${each.seen() ? "Seen" : "Not seen"}</a>: ${account.told().names().in(each.words())} <small>${account.told().names().in(String.join("; ", each.differences()))}</small></li>
    @endfor
    </ul>
@endif
@if(account.versions().isPresent())
    <p>Versions: <strong>${account.versions().get().words()}</strong></p>
    <table>
    <tbody>
    @for(var each : account.versions().get().tried())
        <tr><th scope="row">${each.version()}</th><td>${each.outcome().name().toLowerCase(Locale.ROOT)}: <small>${each.words()}</small></td></tr>
    @endfor
    </tbody>
    </table>
@endif
