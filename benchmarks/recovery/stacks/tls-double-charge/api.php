<?php
// Takes orders, and has the provider charge for them.

function answer(int $status, array $body): never
{
    http_response_code($status);
    header('Content-Type: application/json');
    exit(json_encode($body));
}

function not_found(): never
{
    answer(404, ['error' => 'not found']);
}

function row(PDO $db, string $sql, ...$values): array|false
{
    $statement = $db->prepare($sql);
    $statement->execute($values);
    return $statement->fetch(PDO::FETCH_ASSOC);
}

function provider(string $path, array $options = []): array
{
    $call = curl_init("https://provider$path");
    curl_setopt_array($call, $options + [
        CURLOPT_CAINFO => '/tls/cert.pem',
        CURLOPT_RETURNTRANSFER => true,
        CURLOPT_FAILONERROR => true,
        CURLOPT_TIMEOUT => 4,
    ]);
    return json_decode(curl_exec($call) ?: throw new Exception(curl_error($call)), true);
}

function place(PDO $db): array
{
    $body = json_decode(file_get_contents('php://input'), true);
    return row($db, 'INSERT INTO orders VALUES (?, ?) RETURNING *', bin2hex(random_bytes(16)), $body['cents']);
}

function show(PDO $db, string $id): array
{
    $order = row($db, 'SELECT * FROM orders WHERE id = ?', $id) ?: not_found();
    return $order + provider("/charges?order=$order[id]");
}

function pay(PDO $db, string $id): array
{
    // The row lock makes a double click harmless.
    $db->beginTransaction();
    $order = row($db, 'SELECT * FROM orders WHERE id = ? FOR UPDATE', $id) ?: not_found();
    if ($order['status'] !== 'paid') {
        $key = getenv('FIXED') ? $order['id'] : bin2hex(random_bytes(16));
        provider('/charges', [
            CURLOPT_POSTFIELDS => json_encode(['order' => $order['id'], 'cents' => $order['cents']]),
            CURLOPT_HTTPHEADER => ["Idempotency-Key: $key"],
        ]);
        $order = row($db, "UPDATE orders SET status = 'paid' WHERE id = ? RETURNING *", $order['id']);
    }
    $db->commit();
    return $order;
}

set_exception_handler(function (Throwable $e) {
    error_log($e->getMessage());
    answer(500, ['error' => 'something went wrong']);
});

$path = explode('/', substr($_SERVER['REQUEST_URI'], 1));
if ($path[0] !== 'orders') {
    not_found();
}
$db = new PDO('pgsql:host=db;user=postgres;tcp_user_timeout=5000', options: [PDO::ATTR_TIMEOUT => 3]);
if ($_SERVER['REQUEST_METHOD'] !== 'POST') {
    answer(200, show($db, $path[1] ?? ''));
} elseif (count($path) === 1) {
    answer(201, place($db));
} else {
    answer(200, pay($db, $path[1]));
}
