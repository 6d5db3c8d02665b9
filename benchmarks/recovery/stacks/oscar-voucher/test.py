"""A single-use voucher is created, put in two baskets, and honoured for the first order only."""

import os, re, secrets, sys, urllib.parse, urllib.request

BASE = os.environ["BASE"]


class Browser:
    def __init__(self):
        self.opener = urllib.request.build_opener(urllib.request.HTTPCookieProcessor())

    def open(self, path, data=None):
        with self.opener.open(BASE + path, data, timeout=10) as res:
            self.path, self.html = urllib.parse.urlsplit(res.url).path, res.read().decode()
        return self

    def submit(self, action, **fields):
        token = re.search(r'name="csrfmiddlewaretoken" value="([^"]+)"', self.html)[1]
        return self.open(action, urllib.parse.urlencode({"csrfmiddlewaretoken": token, **fields}).encode())

    def sees(self, *texts):
        for text in texts:
            if text not in self.html:
                sys.exit(f"FAIL {self.path} lacks {text!r}:\n{self.html}")


code = "SAVE" + secrets.token_hex(5).upper()
staff, ann, bob = Browser(), Browser(), Browser()
staff.open("/dashboard/vouchers/create/").submit("/dashboard/vouchers/create/", code=code, discount=10).sees(
    code, "Number of orders: 0"
)
for customer in ann, bob:
    customer.open("/catalogue/mug/").submit("/basket/add/").sees("Total: 25.00")
    customer.submit("/basket/vouchers/add/", code=code).sees("Voucher added", "Total: 15.00")
ann.submit("/checkout/", email=f"ann-{secrets.token_hex(4)}@example.com").sees("confirmation", "Total: 15.00")
bob.submit("/checkout/", email=f"bob-{secrets.token_hex(4)}@example.com").sees("already been used", "Total: 25.00")
staff.open(staff.path).sees("Number of orders: 1")
print("ok")
