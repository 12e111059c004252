"""Key pairs that sign JSON Web Tokens."""
import base64
import functools
import json

import jwt
from cryptography.hazmat.primitives import serialization
from cryptography.hazmat.primitives.asymmetric import ec, rsa


def base64url(data):
    return base64.urlsafe_b64encode(data).rstrip(b"=").decode()


def signing_input(header, claims):
    return ".".join(base64url(json.dumps(part).encode()) for part in (header, claims))


@functools.cache
class SigningKey:
    """The same arguments give the same key, because RSA keys are slow to generate."""

    def __init__(self, kid, algorithm="ES256"):
        self.kid, self.algorithm = kid, algorithm
        self.private = ec.generate_private_key(ec.SECP256R1()) if algorithm == "ES256" else rsa.generate_private_key(65537, 2048)

    def sign(self, claims, **header):
        """Leaves out the claims and header fields that are None."""
        def present(fields):
            return {name: value for name, value in fields.items() if value is not None}

        return jwt.encode(present(claims), self.private, self.algorithm, present({"kid": self.kid} | header))

    def jwk(self):
        numbers = self.private.public_key().public_numbers()
        kind, sizes = ({"kty": "EC", "crv": "P-256"}, {"x": 32, "y": 32}) if self.algorithm == "ES256" else ({"kty": "RSA"}, {"n": 256, "e": 3})
        return kind | {"kid": self.kid, "use": "sig"} | {name: base64url(getattr(numbers, name).to_bytes(size)) for name, size in sizes.items()}

    def pem(self, encoding=serialization.PublicFormat.SubjectPublicKeyInfo):
        return self.private.public_key().public_bytes(serialization.Encoding.PEM, encoding).decode()
