CREATE TABLE products (id serial PRIMARY KEY, name text, stock int);
CREATE TABLE customers (token text PRIMARY KEY, name text);
CREATE TABLE carts (token text REFERENCES customers, product int REFERENCES products, \
  quantity int, PRIMARY KEY (token, product));
CREATE TABLE orders (id serial PRIMARY KEY, token text, items int);
