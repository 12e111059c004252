// Ids and English texts of signing in, by whichever way people come; the notation is explained in web.h.

// sign-in
//% "Sign in – Metrics Dashboard"
qtTrId("login.documentTitle");
//% "Sign in"
qtTrId("login.title");
//% "Sign in to %1"
qtTrId("login.titleOf");
//% "User name or e-mail"
qtTrId("login.user");
//% "Password"
qtTrId("login.password");
//% "Sign in"
qtTrId("login.submit");
//% "Enter your user name or e-mail address."
qtTrId("login.userMissing");
//% "Enter your password."
qtTrId("login.passwordMissing");
//% "Sign-in failed."
qtTrId("login.notSignedIn");
//% "Your session has ended. Sign in again to continue."
qtTrId("login.sessionEnded");
//% "This sign-in link is no longer valid. Sign in with your password, or create a new link."
qtTrId("login.codeUsed");
//% "The browser did not keep the session cookie. Allow cookies for this site, and use its https address if it has one."
qtTrId("login.cookieRejected");
//% "Incorrect user name or password."
qtTrId("login.wrong");
//% "Password sign-in is disabled on this server."
qtTrId("login.disabled");
//% "Too many attempts. Wait a moment, then try again."
qtTrId("login.throttled");
//% "Too many attempts. Wait %1 s, then try again."
qtTrId("login.throttledFor");
//% "Too many failed attempts. Wait a few minutes, then sign in again."
qtTrId("login.tooManyFailures");
//% "The node cannot reach its database. Try again in a moment."
qtTrId("login.noDatabase");
//% "No node is responding. Try again in a moment."
qtTrId("login.unreachable");
//% "Internal server error. Try again."
qtTrId("login.broken");
//% "Forgot your password? An administrator can reset it."
qtTrId("login.forgotten");
//% "This node is up. You can sign in."
qtTrId("login.stateUp");
//% "%1 of %2 nodes are up. You can sign in."
qtTrId("login.stateNodes");
//% "Checking node status"
qtTrId("login.stateAsking");
//% "No node is responding"
qtTrId("login.stateAway");
//% "The node is waiting for its database"
qtTrId("login.stateNoDatabase");

// e-mails that let people in
//% "Forgot your password?"
qtTrId("reset.forgotten");
//% "Send reset link"
qtTrId("reset.send");
//% "Link requested."
qtTrId("reset.underWay");
//% "If this user exists and has an e-mail address, a reset link is on its way. It is valid for 20 minutes."
qtTrId("reset.sent");
//% "Back to sign-in"
qtTrId("reset.back");
//% "Choose a new password"
qtTrId("reset.title");
//% "Changing the password signs you out everywhere."
qtTrId("reset.help");
//% "Sign in with your new password."
qtTrId("reset.done");
//% "Password not changed."
qtTrId("reset.unchanged");
//% "This link is no longer valid."
qtTrId("reset.expired");
//% "Request a new link"
qtTrId("reset.again");
//% "Accept the invitation"
qtTrId("invitation.title");
//% "%1 invited you."
qtTrId("invitation.by");
//% "Your account will have the address %1."
qtTrId("invitation.address");
//% "%1 already has an account, which can join the organisation."
qtTrId("invitation.hasAccount");
//% "Join the organisation"
qtTrId("invitation.join");
//% "Invitation accepted."
qtTrId("invitation.accepted");
//% "Your account is now a member. Sign in as usual, then switch to the organisation."
qtTrId("invitation.joined");
//% "Go to your organisations"
qtTrId("invitation.organisations");
//% "Your name"
qtTrId("invitation.name");
//% "User name"
qtTrId("invitation.login");
//% "Accept and sign in"
qtTrId("invitation.accept");
//% "Invitation unavailable."
qtTrId("invitation.notOpen");
//% "Not accepted."
qtTrId("invitation.notAccepted");
//% "This invitation is no longer valid. Ask the sender for a new one."
qtTrId("invitation.gone");
//% "Your account was created, but the browser did not keep the session cookie. Allow cookies for this site, then sign in."
qtTrId("invitation.cookieRejected");

// letting a desktop console in
//% "Sign in to the desktop console"
qtTrId("console.title");
//% "A program on this computer requests access as %1, with all your permissions. Allow it only if you have just started this sign-in in the console."
qtTrId("console.question");
//% "Allow"
qtTrId("console.allow");
//% "Deny"
qtTrId("console.deny");
//% "This link is incomplete or was not created by the console. Start the sign-in again in the console."
qtTrId("console.badLink");
