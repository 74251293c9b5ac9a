ids: [cka/hungry-kitchen]
