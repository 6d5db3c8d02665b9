<nav class="navigation"><a href="/">Runs</a><a href="/nights">Nightly runs</a><a href="/searches">Searches</a><a href="/experiments">Experiments</a></nav>
