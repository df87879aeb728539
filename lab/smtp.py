"""A mail server on 127.0.0.1: smtp.py OPTIONS_AS_JSON. Prints its port, then one line of JSON for each mail."""
import asyncio
import email
import email.policy
import json
import ssl
import sys
import tempfile

from aiosmtpd.smtp import SMTP, AuthResult

options = json.loads(sys.argv[1])


class Mailbox:
    async def handle_RCPT(self, server, session, envelope, address, rcpt_options):
        reply = options.get("replies", {}).get(address)
        if reply is None:
            envelope.rcpt_tos.append(address)
        return reply or "250 OK"

    async def handle_DATA(self, server, session, envelope):
        mail = email.message_from_bytes(envelope.content, policy=email.policy.default)
        received = {
            "from": envelope.mail_from,
            "to": envelope.rcpt_tos,
            "headers": {name.lower(): str(value) for name, value in mail.items()},
            "text": mail.get_body().get_content().replace("\r\n", "\n"),
            "isEncrypted": server.transport.get_extra_info("ssl_object") is not None,
        }
        print(json.dumps(received), flush=True)
        if options.get("hangsUp"):
            server.transport.close()
        return "250 OK"


def authenticate(server, session, envelope, mechanism, data):
    login = f"{data.login.decode()}:{data.password.decode()}"
    is_right = login == options["login"]
    # Some servers quote the login.
    return AuthResult(success=is_right, handled=False, message=None if is_right else f"535 5.7.8 {login} is wrong")


def tls_context(mode):
    tls = options.get("tls", {})
    if tls.get("mode") != mode:
        return None
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    with tempfile.NamedTemporaryFile("w") as pem:
        pem.write(tls["key"] + tls["cert"])
        pem.flush()
        context.load_cert_chain(pem.name)
    return context


def connection():
    return SMTP(
        Mailbox(),
        hostname="localhost",
        tls_context=tls_context("starttls"),
        authenticator=authenticate if "login" in options else None,
        auth_required="login" in options,
        # It is for the client to protect its password.
        auth_require_tls=False,
    )


async def main():
    server = await asyncio.get_running_loop().create_server(
        connection, "127.0.0.1", options.get("port", 0), ssl=tls_context("implicit")
    )
    print(server.sockets[0].getsockname()[1], flush=True)
    await server.serve_forever()


asyncio.run(main())
